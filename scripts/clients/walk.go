// Walks a served swarm with the official Go client: GO111MODULE=off GOPATH=/usr/share/gocode go run walk.go MANAGER_PORT SPARE_PORT.
// Wants: golang-go and golang-github-docker-docker-dev (Debian), and `swarmsim serve --managers 3 --workers 2 --nodes 1`.
package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/docker/docker/api/types"
	"github.com/docker/docker/api/types/container"
	"github.com/docker/docker/api/types/filters"
	"github.com/docker/docker/api/types/network"
	"github.com/docker/docker/api/types/swarm"
	"github.com/docker/docker/api/types/volume"
	"github.com/docker/docker/client"
	"github.com/docker/docker/pkg/stdcopy"
)

var failed = 0
var ctx = context.Background()

func step(name string, err error, shown ...interface{}) {
	if err != nil {
		failed++
		fmt.Println("FAIL ", name, err)
	} else {
		fmt.Println("ok   ", name, fmt.Sprint(shown...))
	}
}

func until(what func() bool) error {
	for i := 0; i < 150; i++ {
		if what() {
			return nil
		}
		time.Sleep(200 * time.Millisecond)
	}
	return fmt.Errorf("did not come to pass")
}

func dial(port string) *client.Client {
	c, err := client.NewClientWithOpts(client.WithHost("tcp://127.0.0.1:"+port), client.WithAPIVersionNegotiation())
	if err != nil {
		panic(err)
	}
	return c
}

func running(c *client.Client, service string) int {
	tasks, _ := c.TaskList(ctx, types.TaskListOptions{Filters: filters.NewArgs(filters.Arg("service", service), filters.Arg("desired-state", "running"))})
	n := 0
	for _, t := range tasks {
		if t.Status.State == swarm.TaskStateRunning {
			n++
		}
	}
	return n
}

func manager(c *client.Client) {
	ping, err := c.Ping(ctx)
	step("ping", err, ping.APIVersion, " ", ping.OSType)
	info, err := c.Info(ctx)
	step("info", err, info.Swarm.LocalNodeState, " ", info.Swarm.Nodes)
	nodes, err := c.NodeList(ctx, types.NodeListOptions{})
	step("nodes", err, len(nodes))
	replicas := uint64(3)
	spec := swarm.ServiceSpec{Annotations: swarm.Annotations{Name: "go-web"}, TaskTemplate: swarm.TaskSpec{ContainerSpec: &swarm.ContainerSpec{Image: "nginx:alpine", Args: []string{"sh", "-c", "echo hi; sleep 1000"}}}, Mode: swarm.ServiceMode{Replicated: &swarm.ReplicatedService{Replicas: &replicas}}}
	made, err := c.ServiceCreate(ctx, spec, types.ServiceCreateOptions{QueryRegistry: true})
	step("service create, image resolved", err, made.Warnings)
	step("service runs", until(func() bool { return running(c, "go-web") == 3 }))
	service, _, err := c.ServiceInspectWithRaw(ctx, made.ID, types.ServiceInspectOptions{InsertDefaults: true})
	step("service inspect", err, service.Spec.TaskTemplate.ContainerSpec.Image)
	replicas = 5
	_, err = c.ServiceUpdate(ctx, made.ID, service.Version, service.Spec, types.ServiceUpdateOptions{})
	if err == nil {
		service.Spec.Mode.Replicated.Replicas = &replicas
		service, _, _ = c.ServiceInspectWithRaw(ctx, made.ID, types.ServiceInspectOptions{})
		service.Spec.Mode.Replicated.Replicas = &replicas
		_, err = c.ServiceUpdate(ctx, made.ID, service.Version, service.Spec, types.ServiceUpdateOptions{})
	}
	step("service update", err)
	step("scaled", until(func() bool { return running(c, "go-web") == 5 }))
	logs, err := c.ServiceLogs(ctx, made.ID, types.ContainerLogsOptions{ShowStdout: true})
	var out bytes.Buffer
	if err == nil {
		_, err = stdcopy.StdCopy(&out, io.Discard, logs)
	}
	step("service logs", err, out.Len() > 0)
	messages, errs := c.Events(ctx, types.EventsOptions{Since: "1970-01-01T00:00:00Z", Filters: filters.NewArgs(filters.Arg("type", "service"))})
	select {
	case m := <-messages:
		step("events", nil, m.Type, " ", m.Action)
	case err := <-errs:
		step("events", err)
	}
	step("service remove", c.ServiceRemove(ctx, made.ID))
	_, err = c.SecretCreate(ctx, swarm.SecretSpec{Annotations: swarm.Annotations{Name: "go-secret"}, Data: []byte("x")})
	step("secret", err)
	step("secret remove", c.SecretRemove(ctx, "go-secret"))
	image, err := c.DistributionInspect(ctx, "nginx:alpine", "")
	step("distribution", err, image.Descriptor.Digest)
}

func own(c *client.Client) {
	pull, err := c.ImagePull(ctx, "redis:7", types.ImagePullOptions{})
	if err == nil {
		_, err = io.Copy(io.Discard, pull)
	}
	step("pull", err)
	_, err = c.ContainerCreate(ctx, &container.Config{Image: "redis:7"}, nil, nil, nil, "go-own")
	step("create", err)
	_, err = c.ContainerCreate(ctx, &container.Config{Image: "nobody:7"}, nil, nil, nil, "")
	if !client.IsErrNotFound(err) {
		step("no such image", fmt.Errorf("%v", err))
	}
	done, errs := c.ContainerWait(ctx, "go-own", container.WaitConditionNextExit)
	attached, err := c.ContainerAttach(ctx, "go-own", types.ContainerAttachOptions{Stream: true, Stdout: true})
	step("attach", err)
	defer attached.Close()
	step("start", c.ContainerStart(ctx, "go-own", types.ContainerStartOptions{}))
	read, err := c.ContainerInspect(ctx, "go-own")
	step("inspect", err, read.State.Running, " ", read.NetworkSettings.IPAddress)
	stats, err := c.ContainerStatsOneShot(ctx, "go-own")
	step("stats", err, stats.OSType)
	timeout := time.Second
	step("stop", c.ContainerStop(ctx, "go-own", &timeout))
	select {
	case end := <-done:
		step("wait", nil, end.StatusCode)
	case err := <-errs:
		step("wait", err)
	case <-time.After(10 * time.Second):
		step("wait", fmt.Errorf("never"))
	}
	step("remove", c.ContainerRemove(ctx, "go-own", types.ContainerRemoveOptions{RemoveVolumes: true}))
	v, err := c.VolumeCreate(ctx, volume.VolumeCreateBody{Name: "go-vol"})
	step("volume", err, v.Mountpoint)
	step("volume remove", c.VolumeRemove(ctx, "go-vol", false))
	n, err := c.NetworkCreate(ctx, "go-net", types.NetworkCreate{Driver: "bridge", IPAM: &network.IPAM{Config: []network.IPAMConfig{{Subnet: "172.30.0.0/16"}}}})
	step("network", err, n.ID[:12])
	step("network remove", c.NetworkRemove(ctx, "go-net"))
	_, err = c.SwarmInit(ctx, swarm.InitRequest{ListenAddr: "0.0.0.0:2377", AdvertiseAddr: "eth0"})
	step("swarm init", err)
	read2, err := c.SwarmInspect(ctx)
	step("swarm inspect", err, read2.Spec.Name)
	step("swarm update", c.SwarmUpdate(ctx, read2.Version, read2.Spec, swarm.UpdateFlags{RotateWorkerToken: true}))
	step("swarm leave", c.SwarmLeave(ctx, true))
	usage, err := c.DiskUsage(ctx)
	step("df", err, len(usage.Images))
}

func main() {
	manager(dial(os.Args[1]))
	own(dial(os.Args[2]))
	fmt.Println(failed, "failed")
	if failed > 0 {
		os.Exit(1)
	}
}
