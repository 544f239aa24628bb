(ns knossos.analysis)
(defn final-paths-for-config [a b c] (throw (Exception. "the bridge must replace this")))
