(ns knossos.wgl)
(require '[knossos.analysis :as analysis] '[knossos.model :as model] '[knossos.search :as search])
(defn- after
  "Returns the states, each with its open calls, in which the call of this process has taken effect."
  [process aborted [state open]]
  (cond @aborted nil
        (not (open process)) [[state open]]
        :else (for [[other op] open
                    :let [next (model/step state op)] :when (not= next ::model/inconsistent)
                    config (after process aborted [next (dissoc open other)])]
                config)))
(defn- decide [state history aborted]
  (loop [configs #{[state {}]} [op & more] history]
    (if (nil? op)
      {:valid? true}
      (let [next (set (if (= :invoke (:type op))
                        (for [[state open] configs] [state (assoc open (:process op) op)])
                        (mapcat #(after (:process op) aborted %) configs)))]
        (cond @aborted {:valid? :unknown :cause @aborted}
              (empty? next) {:valid? false :op op :paths (analysis/final-paths-for-config 1 2 3)}
              :else (recur next more))))))
(defn start-analysis [state history]
  (let [aborted (atom nil) result (future (decide state history aborted))]
    (reify search/Search
      (abort! [_ cause] (reset! aborted cause))
      (results [_ timeout otherwise] (deref result timeout otherwise)))))
