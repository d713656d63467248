defaults:
  tag: staff
  pool: agency

operations:
  listOffices:
    route: GET /api/v1/admin/agency/offices
    summary: List offices
    permission: {zh: 查看代理 Office, en: List agency offices, roles: [support, auditor], scoped: true}
    responses:
      200: {description: Done., schema: AgencyOffices}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  putOffice:
    route: PUT /api/v1/admin/agency/offices/{id}
    summary: Create or change an office
    description: What is left out stays as it is.
    permission: {zh: 编辑代理 Office, en: Create and change offices, roles: [], scoped: true}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: An office., schema: {type: string}}, CreateOnly]
    body: AgencyOfficeWish
    responses:
      200: {description: Done., schema: AgencyOffice}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, PreconditionFailed, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  nameBranch:
    route: PUT /api/v1/admin/agency/branches
    summary: Name a branch
    permission: {zh: 添加和重命名分部, en: Add and rename branches, roles: [], scoped: true}
    audit: with_summary
    parameters: [CreateOnly]
    body: AgencyBranchName
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, PreconditionFailed, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listOfficeUsers:
    route: GET /api/v1/admin/agency/offices/{id}/users
    summary: List an office's users
    permission: {zh: 查看 Office 授权, en: List an office's users, roles: [support, auditor], scoped: true}
    parameters: [{name: id, in: path, required: true, description: An office., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyOfficeUsers}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  grantOffice:
    route: PUT /api/v1/admin/agency/offices/{id}/users/{name}
    summary: Grant a user access to an office
    description: An administrator who only has access to the office passes that on, for no longer than it lasts.
    permission: {zh: 授权 Office, en: Grant access to an office, roles: [], scoped: true}
    audit: with_summary
    parameters:
      - {name: id, in: path, required: true, description: An office., schema: {type: string}}
      - {name: name, in: path, required: true, description: A username., schema: {type: string}}
    body: AgencyOfficeGrant
    responses:
      200: {description: Done., schema: AgencyOfficeUser}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  takeOffice:
    route: DELETE /api/v1/admin/agency/offices/{id}/users/{name}
    summary: Revoke a user's access to an office
    description: Also from all to whom the user passed it on.
    permission: {zh: 收回 Office 授权, en: Revoke access to an office, roles: [], scoped: true}
    audit: with_summary
    parameters:
      - {name: id, in: path, required: true, description: An office., schema: {type: string}}
      - {name: name, in: path, required: true, description: A username., schema: {type: string}}
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  getPnrOwner:
    route: GET /api/v1/admin/agency/offices/{id}/pnrs/{name}
    summary: Get the owner of a PNR
    permission: {zh: 查看 PNR 归属, en: View whose a PNR is, roles: [support, auditor], scoped: true}
    parameters:
      - {name: id, in: path, required: true, description: An office., schema: {type: string}}
      - {name: name, in: path, required: true, description: A PNR., schema: {type: string}}
    responses:
      200: {description: Done., schema: AgencyPnrOwner}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  assignPnr:
    route: PUT /api/v1/admin/agency/offices/{id}/pnrs/{name}
    summary: Reassign or share a PNR
    permission: {zh: 转移或共享 PNR, en: Reassign or share a PNR, roles: [], scoped: true}
    audit: with_summary
    parameters:
      - {name: id, in: path, required: true, description: An office., schema: {type: string}}
      - {name: name, in: path, required: true, description: A PNR., schema: {type: string}}
    body: AgencyPnrAssignment
    responses:
      200: {description: Done., schema: AgencyPnrOwner}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

schemas:
  AgencyBranchName:
    type: object
    required: [scope, name]
    properties:
      scope: {type: string, description: Such as `/north`., x-max-bytes: 160}
      name: {type: string, description: Up to 64 characters in any language. Empty removes the name., x-max-bytes: 512, x-empty: allowed}

  AgencyOffice:
    type: object
    required: [office, name, scope, station, buyer, contact, open, terminals, users, kind]
    properties:
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: Three capital letters and three digits.}
      name: {type: string}
      kind: {type: string, enum: [rail, air]}
      scope: {type: string}
      station: {type: string}
      buyer: {type: string, description: As whom it buys.}
      contact: {type: string}
      open: {type: boolean}
      terminals: {type: integer}
      users: {type: integer}

  AgencyOffices:
    type: object
    required: [offices]
    properties:
      offices: {type: array, items: {$ref: AgencyOffice}}

  AgencyOfficeWish:
    type: object
    properties:
      name: {type: string, x-max-bytes: 2000, x-empty: allowed}
      station: {type: string, x-max-bytes: 2000, x-empty: allowed}
      contact: {type: string, x-max-bytes: 2000, x-empty: allowed}
      kind:
        type: string
        enum: [rail, air]
        description: rail for a new office, unless it is given. An air office needs no station and no buyer. It changes only while the office has no
          terminals and no unfinished tasks.
      scope: {type: string, x-max-bytes: 160}
      buyer: {type: string, description: As whom it buys., x-max-bytes: 160}
      open: {type: boolean}

  AgencyOfficeUser:
    type: object
    required: [user, office, until, suspended, remark, holds, effective_until]
    properties:
      user: {type: string}
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: Three capital letters and three digits.}
      until: {type: [string, "null"], format: date-time}
      suspended: {type: boolean}
      remark: {type: string}
      holds: {type: boolean}
      passed_on_by: {type: string, description: "The administrator who passed it on. It ends, is suspended and is revoked with theirs."}
      effective_until: {type: [string, "null"], format: date-time, description: "`until`, or the earlier end of the grant that it was passed on from."}

  AgencyOfficeUsers:
    type: object
    required: [grants]
    properties:
      grants: {type: array, items: {$ref: AgencyOfficeUser}}

  AgencyOfficeGrant:
    type: object
    properties:
      until: {type: string, format: date-time, x-max-bytes: 160}
      suspended: {type: boolean}
      remark: {type: string, x-max-bytes: 2000}

  AgencyPnrOwner:
    type: object
    required: [office, pnr, source, owner, shared_with]
    properties:
      office: {type: string}
      pnr: {type: string}
      source: {type: string, enum: [unknown, first_use, booked, assigned], description: "How the owner came to own it. `first_use`: it was made elsewhere, and this user ticketed it first."}
      owner: {type: [string, "null"], description: A username; null if there is none.}
      shared_with: {type: array, items: {type: string}}

  AgencyPnrAssignment:
    type: object
    required: [owner]
    properties:
      owner: {type: string, description: A user who is granted the office., x-max-bytes: 160}
      shared_with:
        type: array
        maxItems: 50
        items: {type: string, x-empty: allowed}
        description: Other such users, who may do all that the owner may.
        x-unindexed: true
    additionalProperties: false
