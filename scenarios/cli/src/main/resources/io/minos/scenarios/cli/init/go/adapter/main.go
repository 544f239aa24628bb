// Command adapter sends Minos's requests to one node: adapter HOST PORT. Change call and answer for your store.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/url"
	"os"
	"strings"
)

// The codes of errors.
const (
	indeterminate      = 13 // the request may have taken effect
	keyDoesNotExist    = 20
	preconditionFailed = 22
)

type fields = map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body fields `json:"body"`
}

// call sends one request, once: a write that is retried may take effect twice.
func call(words ...any) (string, error) {
	connection, err := net.Dial("tcp", net.JoinHostPort(os.Args[1], os.Args[2]))
	if err != nil {
		return "", err
	}
	defer connection.Close()
	if _, err := fmt.Fprintln(connection, words...); err != nil {
		return "", err
	}
	line, err := bufio.NewReader(connection).ReadString('\n')
	return strings.TrimSpace(line), err
}

// answer returns the fields of the response, or the code of an error.
func answer(request fields) fields {
	words := []any{request["type"]}
	for _, field := range []string{"key", "value", "from", "to"} {
		if value, ok := request[field]; ok {
			// This store splits a request at blanks, so each argument is escaped and none is empty.
			words = append(words, "="+url.QueryEscape(fmt.Sprint(value)))
		}
	}
	line, err := call(words...)
	status, value, _ := strings.Cut(line, " ")
	if err == nil {
		value, err = url.QueryUnescape(strings.TrimPrefix(value, "="))
	}
	switch {
	case err != nil:
		return fields{"code": indeterminate, "text": err.Error()}
	case status == "ok":
		return fields{"value": value}
	case status == "missing":
		return fields{"code": keyDoesNotExist}
	case status == "different":
		return fields{"code": preconditionFailed}
	default:
		return fields{"code": indeterminate, "text": line}
	}
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	in.UseNumber()
	for {
		var request message
		if err := in.Decode(&request); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		body := fields{}
		if request.Body["type"] != "init" {
			body = answer(request.Body)
		}
		body["type"], body["in_reply_to"] = fmt.Sprint(request.Body["type"], "_ok"), request.Body["msg_id"]
		if _, failed := body["code"]; failed {
			body["type"] = "error"
		}
		if err := out.Encode(message{Src: request.Dest, Dest: request.Src, Body: body}); err != nil {
			log.Fatal(err)
		}
	}
}
