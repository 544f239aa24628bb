module minos-adapter

go 1.27
