"""Consumes messages like the Python services: with automatic acknowledgement, and the event name in content_type.

Usage: consumer.py AMQP-URL QUEUE COUNT [declare]

Prints each message as a line of JSON.
"""
import json
import sys

import pika

url, queue, count = sys.argv[1], sys.argv[2], int(sys.argv[3])
connection = pika.BlockingConnection(pika.URLParameters(url))
channel = connection.channel()
if "declare" in sys.argv[4:]:
    channel.queue_declare(queue=queue)
seen = 0
for method, properties, body in channel.consume(queue, auto_ack=True, inactivity_timeout=60):
    if method is None:
        sys.exit("No message arrived within a minute.")
    print(json.dumps({"event": properties.content_type, "body": json.loads(body)}), flush=True)
    seen += 1
    if seen == count:
        break
connection.close()
