package admin

import (
	"net/http"

	"raftcluster.dev/testbed/arcd/internal/delivery"
)

type (
	answer = delivery.Answer
	fields = delivery.Fields
)

func ok(body any) answer {
	return answer{Status: http.StatusOK, Body: body}
}

func failure(status int, text string) answer {
	return answer{Status: status, Body: fields{"error": text}}
}

// refusal is an error in the format of Arc's own handlers, which add "success".
func refusal(status int, text string) answer {
	return answer{Status: status, Body: fields{"success": false, "error": text}}
}
