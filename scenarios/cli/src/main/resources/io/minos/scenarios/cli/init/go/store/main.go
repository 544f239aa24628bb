// Command store is a placeholder for your store: n1 keeps the data, and the other nodes forward each request to it.
package main

import (
	"bufio"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

type store struct {
	sync.Mutex
	data map[string]string
	log  *os.File
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func open(directory string) *store {
	file := must(os.OpenFile(filepath.Join(directory, "log"), os.O_RDWR|os.O_CREATE|os.O_APPEND|os.O_SYNC, 0o644))
	s := &store{data: map[string]string{}, log: file}
	for _, line := range strings.Split(string(must(io.ReadAll(file))), "\n") {
		if entry := strings.Fields(line); len(entry) == 3 { // a torn entry lacks its full stop
			s.data[entry[0]] = entry[1]
		}
	}
	return s
}

func (s *store) apply(request string) string {
	s.Lock()
	defer s.Unlock()
	words := strings.Fields(request)
	kind, key, value := words[0], words[1], words[len(words)-1]
	if old, found := s.data[key]; kind != "write" && !found {
		return "missing"
	} else if kind == "cas" && old != words[2] {
		return "different"
	} else if kind != "read" {
		must(fmt.Fprintf(s.log, "\n%s %s .", key, value))
		s.data[key] = value
	}
	return "ok " + s.data[key]
}

func forward(primary, request string) string {
	connection, err := net.DialTimeout("tcp", primary, time.Second)
	if err != nil {
		return "unavailable"
	}
	defer connection.Close()
	connection.SetDeadline(time.Now().Add(time.Second))
	fmt.Fprint(connection, request)
	line, err := bufio.NewReader(connection).ReadString('\n')
	if err != nil {
		return "unavailable"
	}
	return strings.TrimSpace(line)
}

func serve(listener net.Listener, respond func(string) string) {
	for {
		go func(connection net.Conn) {
			defer connection.Close()
			request, err := bufio.NewReader(connection).ReadString('\n')
			if kind, _, _ := strings.Cut(request, " "); err == nil && (kind == "read" || kind == "write" || kind == "cas") {
				fmt.Fprintln(connection, respond(request))
			}
		}(must(listener.Accept()))
	}
}

func main() {
	name, host, port, peerPort, primary := os.Args[1], os.Args[2], os.Args[3], os.Args[4], os.Args[5]
	respond := func(request string) string { return forward(primary, request) }
	if name == "n1" {
		respond = open(os.Args[6]).apply
	}
	go serve(must(net.Listen("tcp", net.JoinHostPort(host, peerPort))), respond)
	serve(must(net.Listen("tcp", net.JoinHostPort(host, port))), respond)
}
