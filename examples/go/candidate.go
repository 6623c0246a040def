package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"log"
	"net"
	"net/url"
	"strings"
	"sync"
	"time"
)

const retryDelay = 500 * time.Millisecond

var start = time.Now()

// clock returns monotonic milliseconds.
func clock() int64 { return time.Since(start).Milliseconds() }

// update is one line from the sidecar.
type update struct {
	State      string `json:"state"`
	Token      int64  `json:"fencingToken,string"`
	ValidUntil int64  `json:"validUntil"`
	Reason     string `json:"reason"`
}

// Candidate is a client of "matriarch sidecar" that needs only the standard library.
type Candidate struct {
	ctx     context.Context
	mutex   sync.Mutex
	last    update
	changed chan struct{} // closed and replaced at each update
}

// Join takes part in an election until ctx is canceled. Stop the work before that, because the successor
// leads at once. The sidecar is HOST:PORT or the path of a Unix socket.
func Join(ctx context.Context, sidecar, path, data string) *Candidate {
	c := &Candidate{ctx: ctx, changed: make(chan struct{})}
	query := url.Values{"path": {path}, "data": {data}}.Encode()
	go func() {
		for ctx.Err() == nil {
			if err := c.stream(sidecar, query); err != nil && ctx.Err() == nil {
				log.Print("sidecar: ", err)
			}
			time.Sleep(retryDelay)
		}
	}()
	return c
}

// Token returns the fencing token, and whether the lease is valid.
func (c *Candidate) Token() (int64, bool) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return c.last.Token, c.last.State == "leading" && clock() < c.last.ValidUntil && c.ctx.Err() == nil
}

// Wait blocks until this candidate leads, or until its context is canceled.
func (c *Candidate) Wait() error {
	for {
		c.mutex.Lock()
		changed := c.changed
		c.mutex.Unlock()
		if _, leads := c.Token(); leads {
			return nil
		}
		select {
		case <-changed:
		case <-c.ctx.Done():
			return c.ctx.Err()
		}
	}
}

func (c *Candidate) stream(sidecar, query string) error {
	network := "tcp"
	if strings.Contains(sidecar, "/") {
		network = "unix"
	}
	connection, err := net.Dial(network, sidecar)
	if err != nil {
		return err
	}
	ctx, disconnect := context.WithCancel(c.ctx)
	defer disconnect()
	defer c.set(update{})
	go func() {
		<-ctx.Done()
		connection.Close()
	}()

	// A failed write also fails the next read.
	fmt.Fprintf(connection, "POST /election?%s&clock=%d HTTP/1.1\r\n"+
		"Host: localhost\r\nTransfer-Encoding: chunked\r\n\r\n", query, clock())
	lines := bufio.NewReader(connection)
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return err
		}
		if line[0] != '{' { // the HTTP head
			continue
		}
		var next update
		if err := json.Unmarshal(line, &next); err != nil {
			return err
		}
		if next.State == "failed" {
			log.Print("sidecar: ", next.Reason)
		}
		c.set(next)
		now := fmt.Sprintln(clock())
		fmt.Fprintf(connection, "%x\r\n%s\r\n", len(now), now)
	}
}

func (c *Candidate) set(next update) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.last = next
	close(c.changed)
	c.changed = make(chan struct{})
}
