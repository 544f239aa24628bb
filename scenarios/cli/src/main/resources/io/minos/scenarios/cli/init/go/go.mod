module minos-adapter

go 1.19
