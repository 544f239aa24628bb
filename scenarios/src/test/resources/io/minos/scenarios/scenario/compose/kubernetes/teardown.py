"""Deletes the keys under a prefix, by the method that delete.txt adds to the example's store."""
import http.client
import sys

connection = http.client.HTTPConnection(sys.argv[1], int(sys.argv[2]))
connection.request("DELETE", "/" + sys.argv[3])
connection.getresponse()
