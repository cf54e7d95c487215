// Package generation describes the differences between the supported releases of Arc.
package generation

import "fmt"

// Generation is one of three behaviours. B and C are inferred from what Arc has published. None of
// their responses was recorded.
type Generation string

const (
	// A is v26.05.1 to v26.06.3 and 26.09.1.
	A Generation = "A"
	// B is 26.09.2 to 26.09.4.
	B Generation = "B"
	// C is 27.01.1.
	C Generation = "C"
)

// UnmarshalText accepts A, B and C.
func (g *Generation) UnmarshalText(text []byte) error {
	switch given := Generation(text); given {
	case A, B, C:
		*g = given
		return nil
	default:
		return fmt.Errorf("unknown generation %q: use A, B or C", text)
	}
}

// MarshalText is the reverse of UnmarshalText.
func (g Generation) MarshalText() ([]byte, error) {
	return []byte(g), nil
}

// Since reports whether this is the other generation or a later one.
func (g Generation) Since(other Generation) bool {
	return g >= other
}

// Release is the version that a node reports. For A it is the recorded one.
func (g Generation) Release() string {
	return map[Generation]string{A: "26.06.3", B: "26.09.2", C: "27.01.1"}[g]
}

// Votes reports whether a node of this role joins as a voter.
func (g Generation) Votes(role string) bool {
	return !g.Since(B) || role == "writer" || role == "standalone"
}

// LatchesJoin reports that a process joins once: a live node that is removed stays out until it restarts.
func (g Generation) LatchesJoin() bool {
	return g.Since(B)
}

// RegistersRestored reports whether a restored snapshot updates the registry (Arc issues 807 and 847).
func (g Generation) RegistersRestored() bool {
	return g.Since(B)
}

// RejectsUnknownIDs reports whether removing an unknown id returns 404 instead of success.
func (g Generation) RejectsUnknownIDs() bool {
	return g.Since(C)
}
