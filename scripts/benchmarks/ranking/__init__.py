"""Times every route and every long command on the large demo and on its tenth, and ranks them."""
