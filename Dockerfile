# A server for many trainers' workshops. docs/hosting.md shows how to run it behind an HTTPS proxy.
FROM node:26-bookworm-slim AS build
WORKDIR /source
COPY . .
# With it, the page's section For trainers links to this server's /lead.
ARG LIVE_URL
RUN npm ci && npm pack && tar -xzf lockstep-*.tgz

FROM node:26-bookworm-slim
WORKDIR /app
COPY --from=build /source/package .
USER node
ENV PORT=4321
EXPOSE 4321
# The server accepts any IP address as its host name.
HEALTHCHECK --interval=30s --timeout=5s --start-period=10s \
  CMD ["node", "-e", "http.get({ host: '127.0.0.1', port: process.env.PORT }, (page) => process.exit(page.statusCode === 200 ? 0 : 1))"]
# With `exec`, the server replaces the shell and receives the container's signals.
CMD ["sh", "-c", "exec node terminal/lockstep.mjs live --many --port \"$PORT\" --url \"${LIVE_URL:?expected the address that people open, such as https://workshop.example/}\" --site \"${SITE_URL:-$LIVE_URL}\""]
