# Flux behind Traefik 3, for its file provider. The static configuration must have the entry point and the resolver named here.
http:
  routers:
    flux:
      rule: Host(`chat.example.org`)
      entryPoints: [websecure]
      service: flux
      tls: {certResolver: letsencrypt}
  services:
    flux:
      loadBalancer:
        servers:
          - url: http://127.0.0.1:8080
        healthCheck: {path: /readyz, interval: 2s, timeout: 1s}
