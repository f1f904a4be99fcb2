"""Prints the pages and tickets of the Compose demo. Usage: receiver.py PORT"""
import json
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer


def print_notification(notification):
    for alert in notification["alerts"]:
        print(f"{notification['receiver']}: {alert['labels']['alertname']} is {alert['status']}")
        for name in ("description", "runbook_url", "dashboard_url"):
            if name in alert["annotations"]:
                print(f"  {alert['annotations'][name]}")
    sys.stdout.flush()


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        # The watchdog repeats forever, and would bury the pages.
        if self.path != "/watchdog":
            print_notification(json.loads(body))
        self.send_response_only(200)
        self.end_headers()


HTTPServer(("127.0.0.1", int(sys.argv[1])), Webhook).serve_forever()
