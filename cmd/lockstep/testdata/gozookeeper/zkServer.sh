#!/bin/sh
# go-zookeeper's tests start servers by a script of this name: zkServer.sh start-foreground CONFIG
value() { sed -n "s/^$1=//p" "$config"; }
config=$2
exec lockstep serve --ttl --listen "127.0.0.1:$(value clientPort)" --tick "$(value tickTime)ms"
