#!/bin/sh
. "$(dirname "$0")/client.sh"
[ -f serving ] && ctl "$own_url" endpoint health
