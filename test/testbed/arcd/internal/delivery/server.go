package delivery

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"time"
)

const (
	// Arc's limits; its write timeout of 30 s is left out, since a fault may hang for longer.
	headerTimeout = 30 * time.Second
	idleTimeout   = 120 * time.Second
	// drainTimeout bounds how long stopping waits for requests in flight.
	drainTimeout = 2 * time.Second
)

// Server is the port of an admin API, whatever the store.
type Server struct {
	listener net.Listener
	http     *http.Server
	// running is cancelled by endWaits, which releases all requests that a fault is delaying.
	running  context.Context
	endWaits context.CancelFunc
}

var errStopped = errors.New("the node stopped before the fault ended")

// Listen opens the port, for TLS if both files are given.
func Listen(address, certificate, key string) (*Server, error) {
	listener, err := listen(address, certificate, key)
	if err != nil {
		return nil, err
	}
	running, endWaits := context.WithCancel(context.Background())
	return &Server{listener: listener, running: running, endWaits: endWaits}, nil
}

func listen(address, certificate, key string) (net.Listener, error) {
	listener, err := net.Listen("tcp", address)
	if err != nil || certificate == "" {
		return listener, err
	}
	pair, err := tls.LoadX509KeyPair(certificate, key)
	if err != nil {
		listener.Close()
		return nil, err
	}
	// HTTP/1.1 only, as Arc's Fiber speaks it.
	return tls.NewListener(listener, &tls.Config{Certificates: []tls.Certificate{pair}, NextProtos: []string{"http/1.1"}}), nil
}

// Serve hands every request to handler, until Stop.
func (s *Server) Serve(handler http.Handler) {
	s.http = &http.Server{
		Handler:           handler,
		ReadHeaderTimeout: headerTimeout,
		IdleTimeout:       idleTimeout,
		BaseContext:       func(net.Listener) context.Context { return s.running },
		ErrorLog:          slog.NewLogLogger(slog.Default().Handler(), slog.LevelDebug),
	}
	go func() {
		if err := s.http.Serve(s.listener); !errors.Is(err, http.ErrServerClosed) {
			slog.Error("admin server", "error", err)
		}
	}()
}

// Stop lets requests in flight finish within a bound and closes the port.
func (s *Server) Stop() {
	s.endWaits()
	ctx, cancel := context.WithTimeout(context.Background(), drainTimeout)
	defer cancel()
	if err := s.http.Shutdown(ctx); err != nil {
		s.http.Close()
	}
}

// Wait waits for a delay, even if the client disconnects.
func (s *Server) Wait(delay time.Duration) error {
	select {
	case <-time.After(delay):
		return nil
	case <-s.running.Done():
		return errStopped
	}
}
