defaults:
  tag: staff
  pool: none

operations:
  getSetup:
    route: GET /api/v1/setup
    summary: Check whether the first administrator still has to be created
    description: The console asks this before it shows the first step of the setup.
    access: public
    responses:
      200:
        description: The state of the first run.
        schema:
          type: object
          required: [needs_administrator]
          properties:
            needs_administrator: {type: boolean, description: "While true, the server prints a setup link at each start."}

  createFirstAdministrator:
    route: POST /api/v1/setup/administrator
    summary: Create the first administrator
    description: Takes the token of the link that the server printed at its latest start. Refused with `setup_link_invalid` for any other token,
      and with `setup_complete` once there is an administrator. Sign in afterwards as usual.
    access: public
    priority: money
    audit: by_handler
    askedAgain: same
    body:
      required: true
      schema:
        type: object
        required: [token, username, password, email]
        properties:
          token: {type: string, x-unchecked: [required, type], description: What follows `#token=` in the link.}
          username: {type: string, x-unchecked: [required, type], minLength: 3, maxLength: 64, pattern: "^[A-Za-z0-9._-]+$"}
          password: {type: string, x-unchecked: [required, type], minLength: 8, maxLength: 128}
          email: {type: string, x-unchecked: [required, type], maxLength: 254}
          language: {type: string, enum: [zh, en]}
        additionalProperties: false
    responses:
      201: {description: The administrator's account., schema: Account}
    errors: [BadRequest, Forbidden, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listRoles:
    route: GET /api/v1/admin/roles
    summary: List roles and permissions
    permission: {zh: 查看角色, en: List roles, roles: [auditor], scoped: true}
    priority: money
    responses:
      200: {description: By name., schema: Roles}
    errors: [Unauthenticated, Forbidden]

  putRole:
    route: PUT /api/v1/admin/roles/{name}
    summary: Create or change a role
    description: A role cannot include permissions that the caller lacks. The standard roles cannot be changed.
    permission: {zh: 编辑角色, en: Create and change roles, roles: []}
    freshSignIn: true
    priority: money
    audit: with_response
    parameters:
      - {name: name, in: path, required: true, description: "2 to 32 of a-z, 0-9 and `-`.", schema: {type: string}}
      - CreateOnly
    body: NewRole
    responses:
      200: {description: As it is now., schema: Role}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, PreconditionFailed, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  deleteRole:
    route: DELETE /api/v1/admin/roles/{name}
    summary: Delete a role and its grants
    permission: {zh: 删除角色, en: Delete roles, roles: []}
    priority: money
    audit: with_response
    parameters:
      - {name: name, in: path, required: true, description: One that the operator made., schema: {type: string}}
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  requireSecondFactor:
    route: PUT /api/v1/admin/roles/{name}/second-factor
    summary: Require a second factor of a role, or stop requiring it
    description: Holders without one get `second_factor_setup_required` for their work until they enrol one. API clients and sessions from single
      sign-on need none. A caller who has the role needs one first (`own_second_factor_missing`).
    access: person
    permission: {zh: 设置角色的两步验证要求, en: Require two-step verification of a role, roles: []}
    freshSignIn: true
    priority: money
    audit: with_response
    parameters:
      - {name: name, in: path, required: true, description: A standard or custom role., schema: {type: string}}
    body: SecondFactorRule
    responses:
      204: {description: It applies from their next request.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  resetSecondFactor:
    route: DELETE /api/v1/admin/staff/{username}/second-factor
    summary: Remove the second factor of a colleague who has lost it
    description: Their sessions end. Refused for the caller's own account, and for one with more permissions.
    access: person
    permission: {zh: 重置同事的两步验证, en: Reset a colleague's two-step verification, roles: []}
    freshSignIn: true
    priority: money
    pool: readers
    audit: with_response
    parameters:
      - {name: username, in: path, required: true, description: Of an account with a role., schema: {type: string}}
    responses:
      204: {description: "They sign in with their password, and can enrol a new one."}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

  listGrants:
    route: GET /api/v1/admin/grants
    summary: List role grants
    permission: {zh: 查看员工权限, en: List staff and their roles, roles: [auditor], scoped: true}
    priority: money
    pool: readers
    queuePriority: order_read
    responses:
      200: {description: Those in the parts of the operator that one may see., schema: Grants}
    errors: [Unauthenticated, Forbidden, Unavailable]

  giveRole:
    route: PUT /api/v1/admin/grants
    summary: Grant a role
    description: A grant cannot exceed the caller's own permissions, scope or expiry. Repeating it changes the expiry.
    permission: {zh: 授予角色, en: Grant a role, roles: [], scoped: true}
    freshSignIn: true
    priority: money
    audit: with_response
    queuePriority: order_read
    body: NewGrant
    responses:
      200: {description: It applies from their next request., schema: Grant}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  takeRole:
    route: DELETE /api/v1/admin/grants/{id}
    summary: Revoke a role
    description: Callers can revoke only what they could grant. The last permanent administrator cannot be removed (`not_allowed`, field
      `last_administrator`).
    permission: {zh: 收回角色, en: Revoke a role, roles: [], scoped: true}
    priority: money
    audit: with_response
    parameters: [{name: id, in: path, required: true, description: "`grant_id`.", schema: {type: integer}}]
    responses:
      204: {description: It no longer applies from the next request.}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  listClients:
    route: GET /api/v1/admin/clients
    summary: List API clients
    description: Programs that act on their own behalf. All their permissions come from roles (`PUT /api/v1/admin/grants` with the client as
      `username`), including those that customers have by default.
    permission: {zh: 查看接口应用, en: List API clients, roles: [auditor]}
    priority: money
    responses:
      200: {description: "All of them, by name.", schema: ApiClients}
    errors: [Unauthenticated, Forbidden]

  putClient:
    route: PUT /api/v1/admin/clients/{name}
    summary: Create an API client, or replace its secret
    description: The secret is shown once. The previous secret and its tokens stop working. Refused for a client with more permissions than the caller.
    permission: {zh: 创建接口应用和密钥, en: Create API clients and secrets, roles: []}
    freshSignIn: true
    priority: money
    audit: status_only
    parameters:
      - name: name
        in: path
        required: true
        description: Of the client.
        schema: {type: string, minLength: 3, maxLength: 32, pattern: "^[a-z][a-z0-9-]*$"}
      - CreateOnly
    body: NewApiClient
    responses:
      200: {description: It can sign in., schema: ClientSecret}
    errors: [BadRequest, Unauthenticated, Forbidden, Conflict, PreconditionFailed, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  deleteClient:
    route: DELETE /api/v1/admin/clients/{name}
    summary: Remove an API client
    description: Its tokens and roles are gone at once. Its orders stay.
    permission: {zh: 删除接口应用, en: Delete API clients, roles: []}
    priority: money
    audit: status_only
    parameters:
      - name: name
        in: path
        required: true
        description: Of the client.
        schema: {type: string, minLength: 3, maxLength: 32, pattern: "^[a-z][a-z0-9-]*$"}
    responses:
      204: {description: Deleted.}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

schemas:
  Role:
    type: object
    required: [name, title_zh, title_en, standard, permissions]
    properties:
      name: {type: string}
      title_zh: {type: string}
      title_en: {type: string}
      standard: {type: boolean, description: There from the start.}
      permissions: {type: array, description: "Operations, by their `operationId`.", items: {type: string}}
      requires_second_factor: {type: boolean}

  SecondFactorRule:
    type: object
    required: [required]
    additionalProperties: false
    properties:
      required: {type: boolean}

  Permission:
    type: object
    required: [name, text_zh, text_en]
    properties:
      name: {type: string, description: The `operationId`.}
      text_zh: {type: string}
      text_en: {type: string}
      scoped: {type: boolean, description: "It also works when granted within a part, as the agency permissions do."}

  Roles:
    type: object
    required: [roles, permissions]
    properties:
      roles: {type: array, items: {$ref: Role}}
      permissions: {type: array, items: {$ref: Permission}}
      groups: {type: array, description: Each permission is in one., items: {$ref: PermissionGroup}}

  PermissionGroup:
    type: object
    required: [name, title_zh, title_en, permissions]
    properties:
      name: {type: string}
      title_zh: {type: string}
      title_en: {type: string}
      permissions: {type: array, items: {type: string}}

  NewRole:
    type: object
    required: [title, permissions]
    properties:
      title: {type: string, x-max-bytes: 256, minLength: 1, maxLength: 64}
      permissions: {type: array, description: "Operations, by their `operationId`.", items: {type: string}}

  Grant:
    type: object
    required: [username, grant_id, role, scope, until]
    properties:
      username: {type: string}
      grant_id: {type: integer}
      role: {type: string}
      scope:
        type: string
        description: "`/` is the whole operator, `/acme` an agency that sells for it, `/acme/beijing` an office of that agency."
      until: {type: [string, "null"], format: date-time, description: When the grant expires; null if it is permanent.}
      second_factor:
        type: string
        enum: [enrolled, provider, missing, none]
        description: "Only in the list, and not for API clients. `provider`: the account uses single sign-on. `missing`: one of its roles requires one."
      common_password: {type: boolean, description: "Only in the list, for callers who may grant roles over the whole operator."}

  Grants:
    type: object
    required: [grants]
    properties:
      grants: {type: array, items: {$ref: Grant}}

  NewGrant:
    type: object
    required: [username, role]
    properties:
      username: {type: string, x-max-bytes: 64}
      role: {type: string, x-max-bytes: 64}
      scope:
        type: string
        description: "`/` is the whole operator, `/acme` an agency that sells for it, `/acme/beijing` an office of that agency."
        default: /
        x-max-bytes: 160
      until: {type: string, format: date-time}

  ApiClient:
    type: object
    required: [client_id, title, created_at]
    properties:
      client_id: {type: string}
      title: {type: string, description: "What it is, or whose."}
      created_at: {type: string, format: date-time}

  ApiClients:
    type: object
    required: [clients]
    properties:
      clients: {type: array, items: {$ref: ApiClient}}

  NewApiClient:
    type: object
    required: [title]
    additionalProperties: false
    properties:
      title: {type: string, x-max-bytes: 256, description: "What it is, or whose.", minLength: 1, maxLength: 64}

  ClientSecret:
    type: object
    required: [client_id, client_secret]
    properties:
      client_id: {type: string}
      client_secret: {type: string, description: "Store it: it cannot be retrieved again."}
