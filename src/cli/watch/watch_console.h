#pragma once

#include <memory>
#include <span>
#include <vector>

#include "cli/watch/assistant.h"
#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "platform/http_server/server.h"
#include "platform/http_server/static_files.h"

namespace chepiao::app {

struct console_desk;

// What a browser sees of the assistant. Nine routes are those of py12306, which pages written for
// it go on with; those under /api/ are our own page's. Each but POST /login wants the token that
// that one gave.
struct watch_console {
  // To be kept until the server has stopped. The routes do not own it: an answer that is on its way
  // keeps them, and the desk's own thread would be left to end the desk.
  std::shared_ptr<console_desk> desk;
  std::vector<http::route> routes;
  http::handler page;  // for everything else
};

// The assistant outlives the desk, and so do the others. `web`: all files of the web build.
watch_console console_of(upstream::assistant&,
                         clock const&,
                         rng&,
                         std::span<http::asset const> web);

}  // namespace chepiao::app
