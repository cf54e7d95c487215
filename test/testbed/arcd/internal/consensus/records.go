package consensus

import "raftcluster.dev/testbed/arcd/internal/table"

// AddRecord commits a record.
func (c *Core) AddRecord(record string) error {
	return c.apply(table.RecordCommand(record))
}

// Records lists every committed record. It fails unless this node leads a quorum.
func (c *Core) Records() ([]string, error) {
	if err := c.raft.Barrier(applyTimeout).Error(); err != nil {
		return nil, err
	}
	return c.table.Records(), nil
}
