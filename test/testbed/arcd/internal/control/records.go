package control

import "net/http"

func (s *Server) putRecord(w http.ResponseWriter, r *http.Request) {
	if s.options.Core == nil {
		fail(w, http.StatusConflict, errNotClustered)
		return
	}
	done(w, s.options.Core.AddRecord(r.PathValue("record")))
}

func (s *Server) getRecords(w http.ResponseWriter, _ *http.Request) {
	if s.options.Core == nil {
		fail(w, http.StatusConflict, errNotClustered)
		return
	}
	records, err := s.options.Core.Records()
	if err != nil {
		fail(w, http.StatusConflict, err)
		return
	}
	respond(w, http.StatusOK, records)
}
