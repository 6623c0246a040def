// Command service works only while it leads.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"
)

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: service SIDECAR PATH")
	}
	candidate := Join(context.Background(), os.Args[1], os.Args[2], "")
	for candidate.Wait() == nil {
		for {
			now := float64(time.Now().UnixMicro()) / 1e6
			// Check the lease before each unit of work, and send the token with it.
			token, leads := candidate.Token()
			if !leads {
				fmt.Printf("%.6f not leading\n", now)
				break
			}
			fmt.Printf("%.6f leading with token %d\n", now, token)
			time.Sleep(100 * time.Millisecond)
		}
	}
}
