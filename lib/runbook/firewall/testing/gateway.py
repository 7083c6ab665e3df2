# For tests: an HTTPS server on port 9443 that answers 200 to clients in the networks of /run/allowed, and 403 to others.
import http.server
import ipaddress
import socketserver
import ssl


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        client = ipaddress.ip_address(self.client_address[0])
        with open('/run/allowed') as networks:
            allowed = any(client in ipaddress.ip_network(each) for each in networks.read().split())
        self.send_response(200 if allowed else 403)
        self.end_headers()


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain('/run/gateway.pem')
# HTTPServer would look up its own name.
server = socketserver.TCPServer(('', 9443), Handler)
server.socket = context.wrap_socket(server.socket, server_side=True)
server.serve_forever()
