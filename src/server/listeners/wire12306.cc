#include "server/listeners/wire12306.h"

#include "platform/ip/trusted_proxies.h"
#include "server/compat12306/routes.h"
#include "server/listeners/known_clients.h"
#include "server/listeners/own_certificate.h"
#include "server/settings/listen_address.h"
#include "server/wiring/server.h"

namespace chepiao::app {
namespace {

api::wire12306::settings settings_of(serve_arguments const& a, live_value<std::string> const& site) {
  using namespace api::wire12306;
  auto out = settings{.site = site};
  if (a.wire12306_dialect != "auto") {
    out.spoken = a.wire12306_dialect == "N" ? dialect::of_2019 : dialect::of_today;
  }
  out.letter = a.wire12306_letter.empty() ? char{0} : a.wire12306_letter.front();
  out.check = a.wire12306_check == "message"  ? sign_in_check::message
              : a.wire12306_check == "slider" ? sign_in_check::slider
                                              : sign_in_check::none;
  return out;
}

}  // namespace

std::unique_ptr<http::server> open_wire12306(serve_arguments const& arguments,
                                             std::filesystem::path const& data_folder,
                                             server& backend,
                                             std::vector<http::route> const& api,
                                                                                          monitoring& monitor,
                                             route_middleware const& outermost) {
  if (arguments.wire12306.empty()) {
    return nullptr;
  }
  auto const address = parse_listen_address(arguments.wire12306);
  auto options = http::server_options{.host = address.host, .port = address.port};
  options.io_threads = 1;
  options.tls = arguments.wire12306_certificate.empty()
                    // The names that clients have built in; whoever sends them here decides so.
                    ? own_certificate(data_folder / "wire12306",
                                      {"kyfw.12306.cn", "www.12306.cn", "epay.12306.cn",
                                       "12306-rail-id-v2.pjialin.com", "localhost"})
                    : http::tls_files{.certificate_chain = arguments.wire12306_certificate,
                                      .private_key = arguments.wire12306_key};
  auto const with = settings_of(arguments, backend.config.site);
  auto listener = std::make_unique<http::server>(
      options,
      monitor.public_routes(outermost(with_known_clients(compat_routes(backend, api, with),
                                                         trusted_proxies{arguments.proxies}))),
      api::wire12306::elsewhere(with));
  listener->start();
  return listener;
}

}  // namespace chepiao::app
