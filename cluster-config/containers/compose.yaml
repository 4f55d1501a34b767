# One node with a private Postgres, a certificate by ACME and a daily backup. See docs/operating/containers.md.

name: flux

services:
  flux:
    image: flux
    # No registry has it, and a stranger's image might have its name.
    pull_policy: never
    restart: unless-stopped
    # Collects the processes that a crashed Postgres leaves.
    init: true
    stop_grace_period: 120s
    environment:
      FLUX_PUBLIC_URL: https://${DOMAIN:?set DOMAIN to the name of your server, such as chat.example.org}
      FLUX_LISTEN: "[::]:8080"
      FLUX_TLS_ACME_ENABLED: "on"
      FLUX_TLS_HTTP_LISTEN: "[::]:8081"
      FLUX_VOICE_PUBLIC_ADDRESSES: ${DOMAIN}
      FLUX_AUTH_REGISTRATION: invitation
      FLUX_BACKUP_DIRECTORY: /var/backups/flux
    ports:
      - "443:8080"
      - "80:8081"
      - "7402:7402/udp"
      - "7402:7402/tcp"
    volumes:
      - data:/var/lib/flux
      - backups:/var/backups/flux
    shm_size: 256m
    cap_drop: [ALL]
    security_opt: [no-new-privileges]

volumes:
  data:
  backups:
