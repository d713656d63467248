defaults:
  tag: service
  pool: none

operations:
  getHealth:
    route: GET /healthz
    summary: Liveness check
    access: public
    responses:
      200: {description: ok, content: {text/plain: {schema: {type: string}}}}

  getReadiness:
    route: GET /readyz
    summary: Readiness check
    access: public
    responses:
      200: {description: ready, content: {text/plain: {schema: {type: string}}}}
    errors: [Unavailable]

  getLeadership:
    route: GET /leaderz
    summary: "Leader check: succeeds on the leader or a standalone server"
    access: public
    responses:
      200: {description: leader, content: {text/plain: {schema: {type: string}}}}
    errors: [Unavailable]

  getMetrics:
    route: GET /metrics
    summary: Get metrics in the Prometheus text format
    description: Served on the address of `--metrics-listen`. Here it is not found, unless the server runs with `--metrics-public`.
    access: public
    responses:
      200: {description: Metrics., content: {text/plain: {schema: {type: string}}}}

  getOpenApi:
    route: GET /openapi.json
    summary: Get this OpenAPI document
    access: public
    cache: shared
    responses:
      200: {description: OpenAPI 3.1., schema: {type: object, x-rendered: true}}
      304: {description: Not changed since the ETag in If-None-Match.}

  getApiPage:
    route: GET /api
    summary: Get the API documentation as a web page
    access: public
    responses:
      200: {description: A page., content: {text/html: {schema: {type: string}}}}

  getApiStyle:
    route: GET /api/style.css
    summary: Get the style sheet of the API documentation
    access: public
    responses:
      200: {description: A style sheet., content: {text/css: {schema: {type: string}}}}
