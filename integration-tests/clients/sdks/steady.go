// The load of StockSdksIT with the AWS SDK for Go and its defaults. SteadyClients describes the output.
// The first argument is the endpoint. A second one replaces the steady load by a burst of that many transfers at once.
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/service/s3"
)

const burstSize = 1_000_000

var (
	sizes  = []int{1000, 300_000, 1_100_000}
	client *s3.Client
)

type call func(key string, content []byte) (outcome string, err error)

func contentOf(key string, size int) []byte {
	return bytes.Repeat([]byte(key), size/len(key)+1)[:size]
}

func put(key string, content []byte) (string, error) {
	_, err := client.PutObject(context.Background(), &s3.PutObjectInput{Bucket: new("steady"), Key: &key, Body: bytes.NewReader(content)})
	return "put", err
}

func get(key string, content []byte) (string, error) {
	object, err := client.GetObject(context.Background(), &s3.GetObjectInput{Bucket: new("steady"), Key: &key})
	if err != nil {
		return "", err
	}
	defer object.Body.Close()
	found, err := io.ReadAll(object.Body)
	if _, reset := errors.AsType[*net.OpError](err); reset || errors.Is(err, io.ErrUnexpectedEOF) {
		return "cut", nil
	}
	if err == nil && !bytes.Equal(found, content) {
		err = errors.New("wrong bytes")
	}
	return "got", err
}

func report(run call, key string, content []byte) bool {
	begun := time.Now()
	outcome, err := run(key, content)
	if err != nil {
		fmt.Printf("error %s %q\n", key, err)
	} else {
		fmt.Println(outcome, key, time.Since(begun).Milliseconds())
	}
	return err == nil
}

func steady(workers *sync.WaitGroup) {
	ended := make(chan struct{})
	for worker := range 3 {
		workers.Go(func() {
			for number := 0; ; number++ {
				size := sizes[number%len(sizes)]
				key := fmt.Sprintf("go-%d-%d-%d", worker, number, size)
				if content := contentOf(key, size); report(put, key, content) {
					report(get, key, content)
				}
				select {
				case <-ended:
					return
				case <-time.After(time.Second):
				}
			}
		})
	}
	io.Copy(io.Discard, os.Stdin)
	close(ended)
}

func burst(workers *sync.WaitGroup, transfers int) {
	source := fmt.Sprintf("burst-source-%d", burstSize)
	content := contentOf(source, burstSize)
	report(put, source, content)
	for number := range transfers / 2 {
		key := fmt.Sprintf("burst-%d-%d", number, burstSize)
		workers.Go(func() { report(put, key, contentOf(key, burstSize)) })
		workers.Go(func() { report(get, source, content) })
	}
}

func main() {
	defaults, err := config.LoadDefaultConfig(context.Background())
	if err != nil {
		log.Fatal(err)
	}
	client = s3.NewFromConfig(defaults, func(options *s3.Options) {
		options.BaseEndpoint, options.UsePathStyle = &os.Args[1], true
	})
	var workers sync.WaitGroup
	if len(os.Args) == 2 {
		steady(&workers)
	} else if transfers, err := strconv.Atoi(os.Args[2]); err == nil {
		burst(&workers, transfers)
	} else {
		log.Fatal(err)
	}
	workers.Wait()
}
