"""What more nodes cost, when each node has the same load."""
