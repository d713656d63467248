#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "contract/accounts.h"
#include "identity/accounts/device_sign_ins.h"
#include "platform/render/qr_code.h"
#include "server/common/caller.h"
#include "server/common/sign_in_code.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/endpoints.h"
#include "server/v1/session_json.h"

// One device asks and shows a code; another one, signed in already, scans it and says yes or no.

namespace chepiao::api::v1 {
namespace {

constexpr int kSignInCodeSide = 240;
constexpr std::size_t kHostBytesMax = 255;

// Where the device that asks found this service, so that the other one finds it, too. It may only
// mislead who sent it.
std::string origin_of(http::request const& request) {
  auto const origin = request.header("origin").value_or("");
  if (origin.starts_with("http") && origin.size() <= kHostBytesMax) {
    return std::string{origin};
  }
  return "http://" + std::string{request.header("host").value_or("").substr(0, kHostBytesMax)};
}

result<contract::DeviceSignIn> begin_device_sign_in(request_context const& c) {
  auto const begun = TRY(c.accounts.devices().begin(visitor_of(c.request)));
  auto const link = origin_of(c.request) + "/confirm-sign-in#" + begun.id;
  return contract::DeviceSignIn{.sign_in_id = begun.id,
                                .secret = begun.secret,
                                .number = begun.number,
                                .expires_at = {begun.expires_at, seconds{0}},
                                .link = link,
                                .qr_svg = qr_svg(link, kSignInCodeSide)};
}

void watch_device_sign_in(request_context const& c, reply_to const& reply) {
  if (!c.accounts.devices().find(c.path())) {
    return reply->respond(refused(refusal_code::unknown_sign_in));
  }
  auto const stream = reply->stream();
  if (!stream) return;
  auto const is_there = c.accounts.devices().watch(c.path(), [stream] {
    stream->send("answered", "{}", "1");
    stream->close();
  });
  if (!is_there) stream->close();
}

async_result<http::response> claim_device_sign_in(request_context const& c,
                                                  contract::DeviceSecret const& body) {
  auto const seen = c.accounts.devices().is_seen(c.path());
  return async_result<std::optional<session>>::from(
             [&](auto done) { c.accounts.devices().claim(c.path(), body.secret, std::move(done)); })
      .then([seen](std::optional<session> const& opened) -> result<http::response> {
        return opened ? json_response(session_json(*opened), 201)
                      : json_response(contract::NotAnswered{.answered = false, .seen = seen}, 202);
      });
}

result<contract::AskingDevice> get_device_sign_in(request_context const& c,
                                                  contract::GetDeviceSignInQuery const& query) {
  auto const found = TRY(c.accounts.devices().find(c.path()));
  return contract::AskingDevice{
      .device = found.from.device,
      .address = found.from.peer,
      .same_address = found.from.peer == c.request.peer,
      .number = number_in_code(c.accounts.signature(), c.path(), query.code.value_or("")),
      .asked_at = {found.asked_at, seconds{0}},
      .expires_at = {found.expires_at, seconds{0}}};
}

result<void> answer_device_sign_in(request_context const& c, contract::DeviceAnswer const& body) {
  auto const current = TRY(session_of(c.accounts, c.request));
  if (!body.accept) return c.accounts.devices().refuse_it(c.path());
  auto const* const number = body.number ? body.number->if_int64() : nullptr;
  if (number == nullptr || *number < 10 || *number > 99) {
    return refuse(refusal_code::invalid_field, "number");
  }
  return c.accounts.devices().confirm(c.path(), current, *number);
}

}  // namespace

void add_device_sign_in_endpoints(endpoint_table& table) {
  table.add_callback<op::watchDeviceSignIn>(watch_device_sign_in);
  table.add<op::beginDeviceSignIn>(begin_device_sign_in);
  table.add<op::claimDeviceSignIn>(claim_device_sign_in);
  table.add<op::getDeviceSignIn>(get_device_sign_in);
  table.add<op::answerDeviceSignIn>(answer_device_sign_in);
}

}  // namespace chepiao::api::v1
