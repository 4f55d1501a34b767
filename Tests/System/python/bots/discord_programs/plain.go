// A client on net/http and gorilla/websocket, as Go's Discord libraries are. It bans somebody and joins voice.
package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"

	"github.com/gorilla/websocket"
)

type object = map[string]any

func must[Value any](value Value, failure error) Value {
	if failure != nil {
		panic(failure)
	}
	return value
}

func request(method, path string) (body object) {
	outgoing := must(http.NewRequest(method, "https://discord.com/api/v9"+path, nil))
	outgoing.Header.Set("Authorization", "Bot "+os.Getenv("TOKEN"))
	response := must(http.DefaultClient.Do(outgoing))
	defer response.Body.Close()
	if response.StatusCode >= 300 {
		panic(response.Status)
	}
	json.NewDecoder(response.Body).Decode(&body)
	return body
}

func dial(url string) *websocket.Conn {
	socket, _, failure := websocket.DefaultDialer.Dial(url, nil)
	return must(socket, failure)
}

// exchange sends a payload and waits for one with this event name or opcode.
func exchange(socket *websocket.Conn, op int, data object, answer any) object {
	must(0, socket.WriteJSON(object{"op": op, "d": data}))
	for {
		var payload object
		must(0, socket.ReadJSON(&payload))
		if payload["t"] == answer || payload["op"] == answer {
			return payload["d"].(object)
		}
	}
}

func main() {
	guild := os.Getenv("GUILD")
	request("PUT", "/guilds/"+guild+"/bans/"+os.Getenv("MEMBER")+"?reason=too+loud")
	gateway := dial(request("GET", "/gateway")["url"].(string) + "?v=9&encoding=json")
	exchange(gateway, 2, object{"token": "Bot " + os.Getenv("TOKEN"), "intents": 129, "properties": object{}}, "READY")
	state := object{"guild_id": guild, "channel_id": os.Getenv("LOUNGE"), "self_mute": false, "self_deaf": false}
	server := exchange(gateway, 4, state, "VOICE_SERVER_UPDATE")
	voice := dial("wss://" + server["endpoint"].(string))
	fmt.Println(exchange(voice, 0, object{"server_id": guild, "token": server["token"]}, 2.0)["heartbeat_interval"])
}
