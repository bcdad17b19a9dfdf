// Correct solutions to all the Fly.io challenges. The first argument is the workload, such as "kafka".
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"log"
	"os"
	"sync"
	"time"
)

type body = map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

var (
	// Only the goroutine that has this lock runs. It releases the lock while it waits.
	lock     sync.Mutex
	self     string
	nodes    []string
	lastID   float64
	waiting  = map[float64]chan body{}
	handlers = map[string]func(request body) body{}
	output   = json.NewEncoder(os.Stdout)
)

// ask returns the response to a request, or nil after a second.
func ask(dest string, request body) body {
	lastID++
	id, response := lastID, make(chan body, 1)
	waiting[id], request["msg_id"] = response, id
	output.Encode(message{self, dest, request})
	timeout := time.NewTimer(time.Second)
	lock.Unlock()
	defer func() { lock.Lock(); timeout.Stop(); delete(waiting, id) }()
	select {
	case received := <-response:
		return received
	case <-timeout.C:
		return nil
	}
}

// spread returns a function that passes an item to some nodes. It sends batches, and resends them until they are acknowledged.
func spread(kind string, receivers func() []string) func(item any) {
	queues := map[string][]any{}
	drain := func(node string) {
		for {
			time.Sleep(50 * time.Millisecond)
			lock.Lock()
			if batch := queues[node]; ask(node, body{"type": kind, "items": batch}) != nil {
				queues[node] = queues[node][len(batch):]
			}
			isDone := len(queues[node]) == 0
			lock.Unlock()
			if isDone {
				return
			}
		}
	}
	return func(item any) {
		for _, node := range receivers() {
			if node != self {
				if queues[node] = append(queues[node], item); len(queues[node]) == 1 {
					go drain(node)
				}
			}
		}
	}
}

// broadcast sends all messages through the first node.
func broadcast() {
	seen, messages := map[any]bool{}, []any{}
	pass := spread("gossip", func() []string {
		if self == nodes[0] {
			return nodes
		}
		return nodes[:1]
	})
	add := func(items ...any) body {
		for _, item := range items {
			if !seen[item] {
				seen[item], messages = true, append(messages, item)
				pass(item)
			}
		}
		return body{}
	}
	handlers["topology"] = func(body) body { return body{} }
	handlers["broadcast"] = func(request body) body { return add(request["message"]) }
	handlers["gossip"] = func(request body) body { return add(request["items"].([]any)...) }
	handlers["read"] = func(body) body { return body{"messages": messages} }
}

// increment adds to a number in a service, and returns the previous number.
func increment(service, key string, delta float64) float64 {
	for {
		old, _ := ask(service, body{"type": "read", "key": key})["value"].(float64)
		if ask(service, body{"type": "cas", "key": key, "from": old, "to": old + delta, "create_if_not_exists": true})["type"] == "cas_ok" {
			return old
		}
	}
}

func counter() {
	handlers["add"] = func(request body) body { increment("seq-kv", "sum", request["delta"].(float64)); return body{} }
	handlers["read"] = func(body) body {
		// After its own write, a node sees everything that happened before.
		ask("seq-kv", body{"type": "write", "key": self, "value": lastID})
		sum, _ := ask("seq-kv", body{"type": "read", "key": "sum"})["value"].(float64)
		return body{"value": sum}
	}
}

// kafka gives each log to one node. The other nodes forward their requests.
func kafka() {
	logs, committed := map[string][][]any{}, map[string]any{}
	owner := func(key string) string { return nodes[int(crc32.ChecksumIEEE([]byte(key)))%len(nodes)] }
	handlers["send"] = func(request body) body {
		key := request["key"].(string)
		if owner(key) != self {
			return body{"offset": ask(owner(key), request)["offset"]}
		}
		logs[key] = append(logs[key], []any{len(logs[key]), request["msg"]})
		return body{"offset": len(logs[key]) - 1}
	}
	handlers["poll"] = func(request body) body {
		found := body{}
		for _, node := range nodes {
			offsets := body{}
			for key, offset := range request["offsets"].(body) {
				if owner(key) == node && node == self {
					found[key] = logs[key][int(offset.(float64)):]
				} else if owner(key) == node {
					offsets[key] = offset
				}
			}
			if len(offsets) > 0 {
				for key, messages := range ask(node, body{"type": "poll", "offsets": offsets})["msgs"].(body) {
					found[key] = messages
				}
			}
		}
		return body{"msgs": found}
	}
	handlers["commit_offsets"] = func(request body) body {
		for key, offset := range request["offsets"].(body) {
			committed[key] = offset
		}
		return body{}
	}
	handlers["list_committed_offsets"] = func(request body) body {
		offsets := body{}
		for _, key := range request["keys"].([]any) {
			if offset, isKnown := committed[key.(string)]; isKnown {
				offsets[key.(string)] = offset
			}
		}
		return body{"offsets": offsets}
	}
}

// transactions are applied locally and replicated as a whole. Of two writes, the one with the later logical time wins.
func transactions() {
	values, versions, clock := map[any]any{}, map[any]float64{}, 0.0
	apply := func(steps []any, version float64) {
		clock = max(clock, version)
		for _, each := range steps {
			if step := each.([]any); step[0] == "r" {
				step[2] = values[step[1]]
			} else if version >= versions[step[1]] {
				values[step[1]], versions[step[1]] = step[2], version
			}
		}
	}
	pass := spread("replicate", func() []string { return nodes })
	handlers["txn"] = func(request body) body {
		version := clock + 1
		for nodes[int(version)%len(nodes)] != self {
			version++
		}
		apply(request["txn"].([]any), version)
		pass([]any{request["txn"], version})
		return body{"txn": request["txn"]}
	}
	handlers["replicate"] = func(request body) body {
		for _, item := range request["items"].([]any) {
			apply(item.([]any)[0].([]any), item.([]any)[1].(float64))
		}
		return body{}
	}
}

func handle(in message) {
	lock.Lock()
	defer lock.Unlock()
	if id, isResponse := in.Body["in_reply_to"].(float64); isResponse {
		if waiting[id] != nil {
			waiting[id] <- in.Body
		}
		return
	}
	kind, id := in.Body["type"].(string), in.Body["msg_id"]
	response := handlers[kind](in.Body)
	response["type"], response["in_reply_to"] = kind+"_ok", id
	output.Encode(message{self, in.Src, response})
}

func main() {
	handlers["init"] = func(request body) body {
		self = request["node_id"].(string)
		for _, node := range request["node_ids"].([]any) {
			nodes = append(nodes, node.(string))
		}
		return body{}
	}
	handlers["echo"] = func(request body) body { return body{"echo": request["echo"]} }
	handlers["generate"] = func(body) body { lastID++; return body{"id": fmt.Sprint(self, "-", lastID)} }
	if install := (map[string]func(){"broadcast": broadcast, "g-counter": counter, "kafka": kafka, "txn-rw-register": transactions})[os.Args[1]]; install != nil {
		install()
	}
	for input := json.NewDecoder(bufio.NewReader(os.Stdin)); ; {
		var in message
		if err := input.Decode(&in); err != nil {
			log.Fatal(err)
		}
		go handle(in)
	}
}
