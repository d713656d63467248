#include "server/agency/terminal_call.h"

#include "agency/service/numbers.h"
#include "agency/signing/signature.h"
#include "platform/text/utf8.h"
#include "server/agency/signed_request.h"

namespace chepiao::api::cloud {
namespace {

result<signing::claim> header_claim_of(http::request const& request) {
  auto const target = signing::target_of(request.path, request.query);
  return signing::read_claim({.method = request.method,
                              .target = target,
                              .headers = request.headers,
                              .body = {},
                              .peer = request.peer});
}

// A body with a screenshot is too long to be read as signed parameters, and one with a result may
// be too deep. Terminals sign the raw request, so the claim needs only its digest.
result<signing::claim> terminal_claim_of(http::request const& request) {
  if (request.body.size() <= signing::kBodyMax) {
    auto read = claim_of(request);
    if (read || read.error().code != refusal_code::malformed_json) return read;
  }
  auto out = TRY(header_claim_of(request));
  out.text = signing::string_to_sign(
      signing::raw_request{.method = request.method,
                           .target = signing::target_of(request.path, request.query),
                           .time = out.time,
                           .nonce = out.request_id,
                           .body = request.body});
  return out;
}

wire_no terminal_refusal_of(signing::fault why) {
  auto const& row = signing::row_of(why);
  return row.answer_code == 40101
             ? wire_no_of(refusal_code::unauthenticated)
             : wire_no{.code = row.answer_code, .msg = std::string{row.text_zh}};
}

}  // namespace

void terminal_call::begin(agency_cloud& all,
                          http::request request,
                          std::unique_ptr<http::responder> to,
                          handler handle) {
  auto const call = pointer{new terminal_call{all, std::move(to)}};
  if (auto const no = call->check(request)) {
    call->answer({.code = no->code, .msg = no->msg});
    return;
  }
  all.nonces.store(call->nonce_digest_, [&all, call, handle, request = std::move(request)](
                                            std::optional<signing::fault> why) {
    if (why) {
      auto const no = terminal_refusal_of(*why);
      call->answer({.code = no.code, .msg = no.msg});
      return;
    }
    all.back.watch.heard_from(call->id_, all.with.time.now());
    if (auto const taken = handle(all, request, call); !taken) {
      call->refuse(taken.error());
    }
  });
}

std::optional<http::response> terminal_call::refuse_at_headers(agency_cloud& all,
                                                               http::request const& head) {
  constexpr auto kWidestWindow = seconds{600};
  auto const now = all.with.time.now();
  auto const said = header_claim_of(head);
  auto const id = said ? id_in<agency::terminal_id>(said->key) : std::nullopt;
  auto const owner = id ? all.back.terminals.credential_of(*id) : std::nullopt;
  if (owner &&
      signing::find_fault(*said, &*owner, kWidestWindow, now) == signing::fault::wrong_signature) {
    return std::nullopt;
  }
  auto const no = wire_no_of(said ? refusal{refusal_code::unauthenticated} : said.error());
  auto const nonce =
      said ? repaired_utf8(utf8_prefix(said->request_id, bureau::kRequestIdMax)) : "";
  return written({.code = no.code, .msg = no.msg, .request_id = nonce}, now);
}

std::optional<wire_no> terminal_call::check(http::request const& request) {
  auto const said = terminal_claim_of(request);
  if (!said) {
    return wire_no_of(said.error());
  }
  nonce_ = repaired_utf8(utf8_prefix(said->request_id, bureau::kRequestIdMax));
  auto const id = id_in<agency::terminal_id>(said->key);
  auto const owner = id ? all_.back.terminals.credential_of(*id) : std::nullopt;
  auto const now = all_.with.time.now();
  auto const why =
      all_.terminals.check(*said, owner ? &*owner : nullptr, signing::call_kind::once, now);
  if (why) {
    return terminal_refusal_of(*why);
  }
  id_ = *id;
  nonce_digest_ = signing::nonce_book::digest_of(said->key, said->request_id);
  return std::nullopt;
}

void terminal_call::answer(wire_answer what) {
  what.request_id = nonce_;
  to_->respond(written(what, all_.with.time.now()));
}

void terminal_call::refuse(refusal const& why) {
  auto const no = wire_no_of(why);
  answer({.code = no.code, .msg = no.msg});
}

}  // namespace chepiao::api::cloud
