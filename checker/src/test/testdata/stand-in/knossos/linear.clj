(ns knossos.linear)
(require 'knossos.wgl)
(def start-analysis knossos.wgl/start-analysis)
