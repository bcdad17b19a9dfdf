// A set that only grows, for the workload g-set: each node sends all its elements to a random other one ten times a second.
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"math/rand"
	"os"
	"time"
)

type body struct {
	Type      string   `json:"type"`
	ID        int      `json:"msg_id,omitempty"`
	InReplyTo int      `json:"in_reply_to,omitempty"`
	Nodes     []string `json:"node_ids,omitempty"`
	Element   int      `json:"element"`
	Value     []int    `json:"value"`
}

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

func main() {
	inbox := make(chan message)
	go func() {
		for input := json.NewDecoder(bufio.NewReader(os.Stdin)); ; {
			var next message
			if err := input.Decode(&next); err != nil {
				log.Fatal(err)
			}
			inbox <- next
		}
	}()
	output := json.NewEncoder(os.Stdout)
	init := <-inbox
	me, nodes := init.Dest, init.Body.Nodes
	output.Encode(message{me, init.Src, body{Type: "init_ok", InReplyTo: init.Body.ID}})

	set := map[int]bool{}
	elements := func() []int {
		all := []int{}
		for element := range set {
			all = append(all, element)
		}
		return all
	}
	for ticks := time.Tick(100 * time.Millisecond); ; {
		select {
		case <-ticks:
			output.Encode(message{me, nodes[rand.Intn(len(nodes))], body{Type: "merge", Value: elements()}})
		case in := <-inbox:
			for _, element := range in.Body.Value {
				set[element] = true
			}
			if in.Body.Type == "add" {
				set[in.Body.Element] = true
			}
			if in.Body.Type != "merge" {
				output.Encode(message{me, in.Src, body{Type: in.Body.Type + "_ok", InReplyTo: in.Body.ID, Value: elements()}})
			}
		}
	}
}
