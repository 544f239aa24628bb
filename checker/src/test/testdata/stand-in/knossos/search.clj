(ns knossos.search)
(defprotocol Search (abort! [search cause]) (results [search timeout otherwise]))
