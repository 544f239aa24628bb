(ns knossos.model)
(defprotocol Model (step [model op]))
(defn inconsistent [message] ::inconsistent)
