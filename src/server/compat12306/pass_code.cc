#include "server/compat12306/pass_code.h"

#include <string_view>
#include <utility>

#include <boost/json.hpp>

#include "platform/text/base64url.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/told.h"
#include "server/middleware/abuse_filter.h"

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

// Holds the challenge until its answer comes: nothing is kept here.
constexpr auto kPassCode = std::string_view{"passcode"};

http::response picture_of(inner_answer const& asked) {
  constexpr auto kBegin = std::string_view{"data:image/png;base64,"};
  auto const text = std::string_view{asked.body.at("puzzle").at("image").as_string()};
  auto const png = from_base64(text.substr(kBegin.size())).value();
  auto answer = http::response{.status = 200,
                               .content_type = "image/png",
                               .headers = {{"Cache-Control", "no-store"}},
                               .body = {reinterpret_cast<char const*>(png.data()), png.size()}};
  set_cookie(answer, kPassCode, asked.text("token"), "/otn");
  return answer;
}

}  // namespace

std::string proof_in(desk const& d, asked const& a) {
  auto const challenge = a.cookie(kPassCode);
  auto const letters = a["randCode"];
  return challenge.empty() || letters.empty() ? d.c.abuse.waits_instead()
                                              : std::string{challenge} + ' ' + std::string{letters};
}

// Clients of 2019 would send the picture to a service that is no more, and give up.
bool wants_pass_code(desk const& d, asked const& a) {
  return !speaks_old_dialect(d, a) && d.c.abuse.will_challenge(a.request());
}

void pass_code(desk const& d, asked const& a, reply_to reply) {
  d.v1(a.request(),
       {.operation = "POST /api/v1/challenges", .body = json::object{{"kind", "picture"}}},
       [reply = std::move(reply)](inner_answer const& got) {
         reply->respond(got.is_good() ? picture_of(got) : got.raw);
       });
}

}  // namespace chepiao::api::wire12306
