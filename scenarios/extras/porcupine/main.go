// Judges a history of registers by Porcupine, as `orrery export RUN --to porcupine-json -o history.json` writes it:
//
//	go mod init judge && go get github.com/anishathalye/porcupine && go run . history.json
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"

	"github.com/anishathalye/porcupine"
)

type fields = map[string]interface{}

var registers = porcupine.Model{
	Partition: func(history []porcupine.Operation) [][]porcupine.Operation {
		ofKey := map[string][]porcupine.Operation{}
		for _, operation := range history {
			name := operation.Input.(fields)["key"]
			key := fmt.Sprintf("%T %v", name, name) // 1 and "1" are two keys.
			ofKey[key] = append(ofKey[key], operation)
		}
		var parts [][]porcupine.Operation
		for _, part := range ofKey {
			parts = append(parts, part)
		}
		return parts
	},
	Init: func() interface{} { return nil },
	Step: func(state, input, output interface{}) (bool, interface{}) {
		asked, answer := input.(fields), output.(fields)
		unknown := answer["unknown"] == true
		switch asked["f"] {
		case "read":
			return unknown || reflect.DeepEqual(state, answer["value"]), state
		case "write":
			return true, asked["value"]
		case "delete":
			return true, nil
		case "cas":
			change := asked["value"].([]interface{})
			if !reflect.DeepEqual(state, change[0]) {
				return unknown || answer["value"] == false, state
			}
			return unknown || answer["value"] == true, change[1]
		default:
			panic(fmt.Sprint("a register has read, write, cas and delete, not ", asked["f"]))
		}
	},
}

func main() {
	file, err := os.Open(os.Args[1])
	var history []porcupine.Operation
	if err == nil {
		decoder := json.NewDecoder(file)
		decoder.UseNumber() // A float64 has no room for all digits of a large number.
		err = decoder.Decode(&history)
	}
	if err != nil {
		panic(err)
	}
	fmt.Println(porcupine.CheckOperations(registers, history))
}
