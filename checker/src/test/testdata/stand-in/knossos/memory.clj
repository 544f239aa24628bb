(ns knossos.memory)
(defn on-low-mem! [f] (fn []))
