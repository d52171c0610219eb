"""Publishes messages like the Python services: to the default exchange, with the event name in content_type, without a message id, and not persistent.

Usage: producer.py AMQP-URL [declare]

Reads the messages from standard input, one JSON object per line: {"queue": "...", "event": "...", "body": ...}
With "declare", it first declares each queue like the Python services: not durable, and without arguments.
"""
import json
import sys

import pika

connection = pika.BlockingConnection(pika.URLParameters(sys.argv[1]))
channel = connection.channel()
# The Python services don't wait for confirms. Without them, a new quorum queue can drop a message while it elects its leader.
channel.confirm_delivery()
for line in sys.stdin:
    message = json.loads(line)
    if "declare" in sys.argv[2:]:
        channel.queue_declare(queue=message["queue"])
    while True:
        try:
            channel.basic_publish(
                exchange="",
                routing_key=message["queue"],
                body=json.dumps(message["body"]),
                properties=pika.BasicProperties(message["event"]),
            )
            break
        except pika.exceptions.NackError:
            continue
connection.close()
