#!/bin/sh
# Prints the containers, networks, volumes and images of an Engine, one fact a line.
# shellcheck disable=SC2016 # The dollars belong to Go templates.
for id in $(docker ps -aq); do
  docker inspect --format '{{$c := .Name}}{{$c}} {{.State.Status}} {{.Config.Image}} {{json .Path}} {{json .Args}}
{{with .Config}}{{$c}} user={{.User}} dir={{.WorkingDir}} tty={{.Tty}} stdin={{.OpenStdin}} signal={{.StopSignal}} grace={{json .StopTimeout}} {{json .ExposedPorts}}
{{$c}} health {{json .Healthcheck}}
{{range .Env}}{{$c}} env {{.}}
{{end}}{{range $k, $v := .Labels}}{{$c}} label {{$k}}={{$v}}
{{end}}{{end}}{{with .HostConfig}}{{$c}} {{.NetworkMode}} restart={{or .RestartPolicy.Name "no"}}:{{.RestartPolicy.MaximumRetryCount}} memory={{.Memory}} cpus={{.NanoCpus}} caps={{or .CapAdd ""}} hosts={{or .ExtraHosts ""}} {{.ReadonlyRootfs}}
{{range $k, $v := .PortBindings}}{{$c}} port {{$k}} {{json $v}}
{{end}}{{end}}{{range .Mounts}}{{$c}} mount {{.Type}} {{.Source}} {{.Destination}} {{.RW}}
{{end}}{{range $k, $v := .NetworkSettings.Networks}}{{$c}} network {{$k}} {{$v.Aliases}} {{json $v.IPAMConfig}}
{{end}}' "$id"
done | grep -Ev 'compose\.(config-hash|version|image)'
for id in $(docker network ls -q --filter label=com.docker.compose.project); do
  docker network inspect --format '{{$n := .Name}}network {{$n}} {{.Driver}} internal={{.Internal}}
{{range $k, $v := .Labels}}network {{$n}} label {{$k}}={{$v}}
{{end}}' "$id"
done | grep -Ev 'compose\.(config-hash|version)'
for name in $(docker volume ls -q); do
  docker volume inspect --format '{{$n := .Name}}volume {{$n}} {{.Driver}}
{{range $k, $v := .Labels}}volume {{$n}} label {{$k}}={{$v}}
{{end}}' "$name"
done | grep -Ev 'compose\.(config-hash|version)'
docker images --format 'image {{.Repository}}:{{.Tag}}' | grep -v '<none>'
