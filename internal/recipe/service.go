package recipe

// Service identifies the kind of servers that store a lock.
type Service uint8

// The supported services.
const (
	ZooKeeper    Service = iota // a ZooKeeper server or ensemble
	Redis                       // a Redis master, which may have replicas
	RedisMasters                // several independent Redis masters
	Database                    // a SQL database
)

var serviceNames = [...]string{"ZooKeeper", "Redis", "independent Redis masters", "a database"}

// String returns the name of the service for use in a sentence.
func (s Service) String() string { return serviceNames[s] }

// serviceKeywords lists the values of a recipe's "service" constant, indexed by Service.
var serviceKeywords = []string{"zookeeper", "redis", "redis masters", "database"}
