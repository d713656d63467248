#pragma once

#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "platform/http_server/router.h"
#include "platform/journal/memory_log.h"
#include "server/wiring/server.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/small_world.h"
#include "test/support/temporary_folder.h"

namespace chepiao::fuzz {

// The house behind the sockets with one signed-in buyer, who also works for an agency, on a journal
// in memory. What is sold stays sold until start_over(); accounts stay for good, since making a
// database takes long.
class api_house {
 public:
  api_house();
  ~api_house();
  api_house(api_house const&) = delete;
  api_house& operator=(api_house const&) = delete;

  void start_over();
  // The answer to a request with its path and query in place; waits for it. Not found by the
  // router, or with too long a body: status 0.
  http::response ask(http::request);
  std::string const& token() const { return buyer_; }
  std::string const& staff_token() const { return clerk_; }

 private:
  void open();
  void close();
  void create_accounts();
  void found_agency();
  void order(std::string method, std::string path, std::string body);  // as the clerk
  std::string sign_in(std::string const& username);

  test::small_world world_;
  test::temporary_folder folder_;
  test::manual_clock time_;
  test::seeded_rng chance_{1};
  std::unique_ptr<outbound::caller> outside_;
  std::unique_ptr<journal::memory_log> log_;
  std::recursive_mutex hall_mutex_;
  std::unique_ptr<app::server> backend_;
  std::unique_ptr<http::router> router_;
  std::string buyer_;
  std::string clerk_;
};

}  // namespace chepiao::fuzz
